apiVersion: v2
name: dragg
description: Dragg, a distributed graph database that works with the clients of Dgraph
type: application
version: 0.2.0
appVersion: 0.2.0
kubeVersion: ">=1.31.0-0" # the Zeros need the label pod-index, and pod numbers that start at 1
