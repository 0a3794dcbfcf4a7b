apiVersion: v2
name: gramme
description: A ring of Gramme, an always-writeable key/value store with Riak's API.
type: application
version: 0.7.0
appVersion: "0.7.0"
# The Jobs need a podFailurePolicy.
kubeVersion: ">=1.27.0-0"
