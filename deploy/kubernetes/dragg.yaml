---
# Source: dragg/templates/alpha.yaml
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: dragg-alpha
spec:
  # Each group remains available, because most of its members keep running.
  maxUnavailable: 1
  selector:
    matchLabels: { app: dragg-alpha }
---
# Source: dragg/templates/zero.yaml
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: dragg-zero
spec:
  maxUnavailable: 1
  selector:
    matchLabels: { app: dragg-zero }
---
# Source: dragg/templates/alpha.yaml
apiVersion: v1
kind: Service
metadata:
  name: dragg-alpha
  labels: { app: dragg-alpha }
spec:
  clusterIP: None
  # Members of a group use these names, also for pods that are not ready.
  publishNotReadyAddresses: true
  selector: { app: dragg-alpha }
  ports:
    - { name: grpc-nodes, port: 7080 }
---
# Source: dragg/templates/alpha.yaml
# Clients use any Alpha that is ready.
apiVersion: v1
kind: Service
metadata:
  name: dragg
  labels: { app: dragg-alpha }
spec:
  selector: { app: dragg-alpha }
  ports:
    - { name: grpc, port: 9080 }
    - { name: http, port: 8080 }
    - { name: tcp-bolt, port: 7687 }
---
# Source: dragg/templates/zero.yaml
apiVersion: v1
kind: Service
metadata:
  name: dragg-zero
  labels: { app: dragg-zero }
spec:
  clusterIP: None
  # The Zeros use these names before any of them is ready.
  publishNotReadyAddresses: true
  selector: { app: dragg-zero }
  ports:
    - { name: grpc, port: 5080 }
    - { name: http, port: 6080 }
---
# Source: dragg/templates/alpha.yaml
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: dragg-alpha
spec:
  serviceName: dragg-alpha
  replicas: 6
  podManagementPolicy: Parallel
  selector:
    matchLabels: { app: dragg-alpha }
  template:
    metadata:
      labels: { app: dragg-alpha }
      annotations:
        prometheus.io/scrape: "true"
        prometheus.io/port: "8080"
    spec:
      terminationGracePeriodSeconds: 60
      securityContext:
        runAsNonRoot: true
        runAsUser: 65532
        fsGroup: 65532
        seccompProfile: { type: RuntimeDefault }
      affinity:
        podAntiAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
            - weight: 100
              podAffinityTerm:
                topologyKey: kubernetes.io/hostname
                labelSelector:
                  matchLabels: { app: dragg-alpha }
      containers:
        - name: alpha
          image: dragg:latest
          args:
            - alpha
            - --zero=dragg-zero-1.dragg-zero:5080,dragg-zero-2.dragg-zero:5080,dragg-zero-3.dragg-zero:5080
            - --my=$(POD_NAME).dragg-alpha:7080
            - --data=/data
            - --log-format=json
          env:
            - { name: DRAGG_BIND, value: 0.0.0.0 }
            - { name: DRAGG_INSECURE, value: "true" }
            - name: POD_NAME
              valueFrom: { fieldRef: { fieldPath: metadata.name } }
          ports:
            - { name: grpc, containerPort: 9080 }
            - { name: http, containerPort: 8080 }
            - { name: bolt, containerPort: 7687 }
            - { name: nodes, containerPort: 7080 }
          # No liveness probe: a node with a fatal error exits by itself, and a node that waits for others must not be killed.
          readinessProbe:
            httpGet: { path: /ready, port: http }
            periodSeconds: 5
            timeoutSeconds: 2
          resources:
            limits:
              memory: 4Gi
            requests:
              cpu: "1"
              memory: 4Gi
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: { drop: [ALL] }
          volumeMounts:
            - { name: data, mountPath: /data }
  volumeClaimTemplates:
    - metadata: { name: data }
      spec:
        accessModes: [ReadWriteOnce]
        resources: { requests: { storage: 100Gi } }

---
# Source: dragg/templates/zero.yaml
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: dragg-zero
spec:
  serviceName: dragg-zero
  replicas: 3
  # Pod numbers start at 1, like --idx.
  ordinals: { start: 1 }
  # No pod is ready before a majority runs.
  podManagementPolicy: Parallel
  selector:
    matchLabels: { app: dragg-zero }
  template:
    metadata:
      labels: { app: dragg-zero }
      annotations:
        prometheus.io/scrape: "true"
        prometheus.io/port: "6080"
    spec:
      terminationGracePeriodSeconds: 30
      securityContext:
        runAsNonRoot: true
        runAsUser: 65532
        fsGroup: 65532
        seccompProfile: { type: RuntimeDefault }
      affinity:
        podAntiAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
            - weight: 100
              podAffinityTerm:
                topologyKey: kubernetes.io/hostname
                labelSelector:
                  matchLabels: { app: dragg-zero }
      containers:
        - name: zero
          image: dragg:latest
          args:
            - zero
            - --zeros=dragg-zero-1.dragg-zero:5080,dragg-zero-2.dragg-zero:5080,dragg-zero-3.dragg-zero:5080
            - --my=$(POD_NAME).dragg-zero:5080
            - --replicas=3
            - --data=/data
            - --log-format=json
          env:
            - { name: DRAGG_BIND, value: 0.0.0.0 }
            - { name: DRAGG_INSECURE, value: "true" }
            - name: POD_NAME
              valueFrom: { fieldRef: { fieldPath: metadata.name } }
            - name: DRAGG_IDX
              valueFrom: { fieldRef: { fieldPath: "metadata.labels['apps.kubernetes.io/pod-index']" } }
          ports:
            - { name: grpc, containerPort: 5080 }
            - { name: http, containerPort: 6080 }
          # No liveness probe: a node with a fatal error exits by itself, and a node that waits for others must not be killed.
          readinessProbe:
            httpGet: { path: /ready, port: http }
            periodSeconds: 5
            timeoutSeconds: 2
          resources:
            limits:
              memory: 1Gi
            requests:
              cpu: 250m
              memory: 512Mi
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: { drop: [ALL] }
          volumeMounts:
            - { name: data, mountPath: /data }
  volumeClaimTemplates:
    - metadata: { name: data }
      spec:
        accessModes: [ReadWriteOnce]
        resources: { requests: { storage: 8Gi } }
