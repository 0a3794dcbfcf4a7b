# docs/operate/kubernetes.md describes the tasks that use these values.

image:
  # Build the image from packaging/Containerfile, and push it to your registry.
  repository: gramme
  # Empty: the version of this chart.
  tag: ""
  pullPolicy: IfNotPresent
  # Names of Secrets for the registry.
  pullSecrets: []

# Number of nodes. Change it with helm upgrade, and never with kubectl scale.
replicas: 3
# Accepts fewer nodes than each key has replicas, which are three by default.
allowFewerReplicas: false
# The revision of a growth that has not succeeded. It permits an upgrade to a smaller size; the error names the number.
abandonRevision: 0
# Permanent after the installation. 256 suit up to 16 nodes.
partitions: 256

# Request and limit of each node, which sizes its heap and its cache by it. At least 512Mi.
memory: 2Gi
# Request of each node. There is no limit.
cpu: 500m

# A pod waits until it may stop without failed requests, at most until 90 seconds before the end of this time.
terminationGracePeriodSeconds: 900

# The volume of each node. Kubernetes permits no later change of these two values.
storage:
  size: 20Gi
  # Empty: the default class of the cluster.
  className: ""

# The time in UTC of the nightly backup, such as "02:30", and the number of nights that each node keeps. Empty: no backups.
backupAt: ""
backupKeep: 2
# An existing claim for the backups, which all pods can mount at once. Empty: each node backs up to its own volume.
backupClaim: ""

# Opens the Redis port 6379 on the pods, the Service and the network policy. A change restarts one pod after the other.
redis: false

# Types, buckets and users, as in docs/use/set-up.md. A Job applies them at each revision.
setup: {}
# An existing Secret whose keys are the variables that secret_env and password_env name.
setupSecret: ""

# Further lines of application.conf. A change restarts one pod after the other.
settings: ""
jvmOptions: ""

# Lets the ring serve every pod of the cluster without TLS and a user. It does not open a ring that is closed.
open: false
# An existing Secret whose key "ring-key" has the ring key. Empty: the chart creates RELEASE-key once, and keeps it.
# Argo CD and other tools that run helm template need this value.
keySecret: ""
# For your own CA, in place of a ring key: an existing Secret with ca.pem, and with POD.key and POD.pem for each pod.
tlsSecret: ""

# The two Jobs that change the members, and the one for the set-up.
jobs:
  # Seconds after which the Job that removes nodes fails, or an attempt at the set-up.
  # Give helm a longer --timeout. The Job that adds nodes has ten
  # times as long, and continues after helm has ended.
  timeout: 3600
  # Lets an upgrade begin although a member is down or must not stop. Members still leave before a smaller size.
  skipStopCheck: false

# Resources for the Prometheus Operator, which must be installed.
monitoring:
  # A PodMonitor that scrapes the nodes.
  podMonitor: false
  # A PrometheusRule with the alerts of conf/monitoring.
  rules: false
  # Labels of both, by which your Prometheus selects them.
  labels: {}
  # Give each ring of one Prometheus another job, or a healthy ring hides the loss of another.
  job: gramme
  # The ConfigMap whose key "ca.pem" has the output of gramme ca. Empty: RELEASE-ca, or plain HTTP for an open ring.
  caConfigMap: ""
  # An existing Secret whose keys "user" and "secret" name a user with the permission observe. Empty: the chart adds the
  # user podmonitor, and keeps its secret in RELEASE-monitoring.
  userSecret: ""

# Set all three to null if the platform chooses them.
ids:
  runAsUser: 999
  runAsGroup: 999
  fsGroup: 999

# Without it, the loss of one host can take several replicas of a key.
onePodPerHost: true
nodeSelector: {}
tolerations: []
podAnnotations: {}
priorityClassName: ""

# Admits only the members to the ports between nodes, and everyone to those for clients. Turn it off to apply your own.
networkPolicy: true
clusterDomain: cluster.local
