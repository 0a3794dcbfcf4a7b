# shellcheck shell=bash
# Builds the image for tests, without a container engine or a registry. Needs root, buildah and mmdebstrap.

export STORAGE_DRIVER=vfs BUILDAH_ISOLATION=chroot

# Builds localhost/gramme-test on localhost/gramme-test-base, a Debian with Java and without curl: build_image DIRECTORY SUITE
# A later build reuses the files of the base in that directory.
build_image() {
  local base files=$1/$2.tar
  if [ ! -e "$files" ]; then
    create_debian "$1/unfinished.tar" "$2" passwd
    mv "$1/unfinished.tar" "$files"
  fi
  base=$(buildah from scratch)
  buildah add --quiet "$base" "$files" / >/dev/null
  buildah config --env PATH=/usr/sbin:/usr/bin:/sbin:/bin --cmd 'sleep infinity' "$base"
  buildah commit --quiet --rm "$base" localhost/gramme-test-base >/dev/null
  buildah bud --quiet --ignorefile packaging/Containerfile.dockerignore --build-arg BASE=localhost/gramme-test-base \
    -f packaging/Containerfile -t localhost/gramme-test . >/dev/null
}

remove_images() { buildah rmi localhost/gramme-test localhost/gramme-test-base >/dev/null 2>&1 || true; }
