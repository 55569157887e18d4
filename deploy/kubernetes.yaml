# Three replicas on three nodes, with TLS and authentication, in the namespace "quorate":
#     quorate init quorate-{0=quorate-0,1=quorate-1,2=quorate-2}.quorate.quorate.svc
#     kubectl create namespace quorate
#     kubectl -n quorate create secret generic quorate --from-file=cluster/quorate-{0,1,2}.{toml,pem}
#     kubectl -n quorate apply -f deploy/kubernetes.yaml
# First set `image` below. Afterwards, run `quorate bootstrap` once. See docs/guides/deploy.md.
#
# This is for Multi-Paxos, whose replicas trust each other. Do not run PBFT with it: the pods of a
# StatefulSet share their Secret, so one faulty replica could sign for all.
apiVersion: v1
kind: Service
metadata:
  name: quorate
spec:
  clusterIP: None
  publishNotReadyAddresses: true # replicas become ready only after they have found each other
  selector: { app.kubernetes.io/name: quorate }
  ports:
    - { name: client, port: 7001 }
    - { name: peer, port: 7101 }
    - { name: http, port: 7201 }
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: quorate
spec:
  maxUnavailable: 1 # a drained node must leave a majority
  selector:
    matchLabels: { app.kubernetes.io/name: quorate }
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: quorate
spec:
  serviceName: quorate
  replicas: 3 # as many as `quorate init` was given: scaling does not change the members
  # With OrderedReady, the cluster could never start, because the first pod cannot become ready
  # alone. With Parallel, an update restarts a ready pod even while another is down. So run
  # `quorate doctor` before each change to `template`.
  podManagementPolicy: Parallel
  minReadySeconds: 10
  selector:
    matchLabels: { app.kubernetes.io/name: quorate }
  template:
    metadata:
      labels: { app.kubernetes.io/name: quorate }
    spec:
      automountServiceAccountToken: false
      enableServiceLinks: false # their variables could be taken for QUORATE_… settings
      affinity:
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            - topologyKey: kubernetes.io/hostname
              labelSelector:
                matchLabels: { app.kubernetes.io/name: quorate }
      securityContext:
        runAsNonRoot: true
        runAsUser: 10001
        runAsGroup: 10001
        fsGroup: 10001
        fsGroupChangePolicy: OnRootMismatch
        seccompProfile: { type: RuntimeDefault }
      containers:
        - name: quorate
          image: registry.example.com/quorate:0.5.0 # built from deploy/Dockerfile
          args: [serve, --config, /etc/quorate/$(POD_NAME).toml]
          env:
            - name: POD_NAME
              valueFrom:
                fieldRef: { fieldPath: metadata.name }
          ports:
            - { name: client, containerPort: 7001 }
            - { name: peer, containerPort: 7101 }
            - { name: http, containerPort: 7201 }
          startupProbe: # allows ten minutes to load a large store
            httpGet: { path: /livez, port: http }
            periodSeconds: 2
            failureThreshold: 300
          livenessProbe: # does not need a leader, or an election could kill all replicas
            httpGet: { path: /livez, port: http }
            timeoutSeconds: 5
            failureThreshold: 6
          readinessProbe:
            httpGet: { path: /readyz, port: http }
            periodSeconds: 5
            timeoutSeconds: 5
          resources: # see docs/measurements/speed.md; a CPU limit would delay heartbeats
            requests: { cpu: 500m, memory: 1Gi }
            limits: { memory: 1Gi } # the replicas keep the store within this
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: { drop: [ALL] }
          volumeMounts:
            - { name: config, mountPath: /etc/quorate, readOnly: true }
            - { name: data, mountPath: /var/lib/quorate }
      volumes:
        - name: config
          secret: { secretName: quorate, defaultMode: 0440 }
  volumeClaimTemplates:
    - metadata:
        name: data
      spec:
        accessModes: [ReadWriteOnce]
        resources:
          requests: { storage: 20Gi }
---
# This has an effect only if the cluster's network plugin enforces network policies.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: quorate
spec:
  podSelector:
    matchLabels: { app.kubernetes.io/name: quorate }
  policyTypes: [Ingress, Egress]
  ingress:
    - from: # replicas
        - podSelector:
            matchLabels: { app.kubernetes.io/name: quorate }
      ports: [{ port: 7001 }, { port: 7101 }]
    - from: # programs: label their pods. Add the port 7301 for etcd's API.
        - namespaceSelector: {}
          podSelector:
            matchLabels: { quorate-client: "true" }
      ports: [{ port: 7001 }]
    - from: # Prometheus. The kubelet's probes are always allowed.
        - namespaceSelector:
            matchLabels: { kubernetes.io/metadata.name: monitoring }
      ports: [{ port: 7201 }]
  egress:
    - to:
        - podSelector:
            matchLabels: { app.kubernetes.io/name: quorate }
      ports: [{ port: 7001 }, { port: 7101 }]
    - ports: [{ port: 53, protocol: UDP }, { port: 53, protocol: TCP }] # DNS
