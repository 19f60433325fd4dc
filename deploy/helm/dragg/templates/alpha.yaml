{{- $name := printf "%s-alpha" .Release.Name -}}
{{- $node := dict "Values" .Values "Release" .Release "kind" "alpha" -}}
apiVersion: v1
kind: Service
metadata:
  name: {{ $name }}
  labels: { app: {{ $name }} }
spec:
  clusterIP: None
  # Members of a group use these names, also for pods that are not ready.
  publishNotReadyAddresses: true
  selector: { app: {{ $name }} }
  ports:
    - { name: grpc-nodes, port: 7080 }
---
# Clients use any Alpha that is ready.
apiVersion: v1
kind: Service
metadata:
  name: {{ .Release.Name }}
  labels: { app: {{ $name }} }
spec:
  selector: { app: {{ $name }} }
  ports:
    - { name: grpc, port: 9080 }
    - { name: http, port: 8080 }
    - { name: tcp-bolt, port: 7687 }
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: {{ $name }}
spec:
  # Each group remains available, because most of its members keep running.
  maxUnavailable: 1
  selector:
    matchLabels: { app: {{ $name }} }
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: {{ $name }}
spec:
  serviceName: {{ $name }}
  replicas: {{ mul .Values.alpha.groups .Values.alpha.replicas }}
  podManagementPolicy: Parallel
  selector:
    matchLabels: { app: {{ $name }} }
  template:
    metadata:
      labels: { app: {{ $name }} }
      annotations:
        prometheus.io/scrape: "true"
        prometheus.io/port: "8080"
    spec:
      terminationGracePeriodSeconds: 60
      {{- include "dragg.pod" $node | nindent 6 }}
      containers:
        - name: alpha
          image: {{ .Values.image.repository }}:{{ .Values.image.tag }}
          args:
            - alpha
            - --zero={{ include "dragg.zeros" . }}
            - --my=$(POD_NAME).{{ $name }}:7080
            - --data=/data
            - --log-format=json
            {{- with .Values.alpha.args }}{{ toYaml . | nindent 12 }}{{ end }}
          env:
            {{- include "dragg.env" . | nindent 12 }}
            {{- if .Values.certsSecret }}
            - { name: DRAGG_ACCESS, value: "true" }
            - { name: DRAGG_ROOT_PASSWORD_FILE, value: /certs/groot-password }
            {{- end }}
          ports:
            - { name: grpc, containerPort: 9080 }
            - { name: http, containerPort: 8080 }
            - { name: bolt, containerPort: 7687 }
            - { name: nodes, containerPort: 7080 }
          {{- include "dragg.container" $node | nindent 10 }}
  volumeClaimTemplates:
    - metadata: { name: data }
      spec:
        accessModes: [ReadWriteOnce]
        resources: { requests: { storage: {{ .Values.alpha.storage }} } }
