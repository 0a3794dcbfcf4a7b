# shellcheck shell=bash
# Functions that read text files as editors save them, and that select the encoding of arguments. node.sh sources this file.

# Prints the lines of a file without byte order marks, carriage returns and surrounding spaces: text_of FILE
# Of a file in UTF-16, only the ASCII characters stay as they are.
text_of() {
  LC_ALL=C tr -d '\0\376\377' <"$1" | LC_ALL=C tr -s '\r' '\n' \
    | LC_ALL=C sed $'s/\xEF\xBB\xBF//g; s/^[[:space:]]*//; s/[[:space:]]*$//'
}

# Adds the lines of a jvm.options file to JVM_FLAGS.
add_options_file() {
  [ -f "$1" ] || return 0
  [ -r "$1" ] || die "$1 cannot be read. Check its permissions."
  [ "$(LC_ALL=C tr -d '\0' <"$1" | wc -c)" -eq "$(wc -c <"$1")" ] || die "$1 is saved as UTF-16; save it as UTF-8."
  local line
  while IFS= read -r line || [ -n "$line" ]; do
    JVM_FLAGS+=("$line")
  done < <(text_of "$1" | LC_ALL=C sed 's/[[:space:]]\{1,\}#.*//; /^#/d; /^$/d')
}

# Makes Java read arguments, variables and file names as UTF-8. Java reads them as ASCII if any variable of the locale names
# one that is not installed. "locale" then prints a warning.
use_utf8() {
  [ "$(locale charmap 2>&1)" != UTF-8 ] || return 0
  local name
  for name in C.UTF-8 en_US.UTF-8; do
    if [ "$(env LC_ALL=$name locale charmap 2>&1)" = UTF-8 ]; then export LC_ALL=$name; return 0; fi
  done
  # Some systems have no program "locale".
  export LC_ALL=C.UTF-8
}
