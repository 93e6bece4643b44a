# Written by make manifests from deploy/helm/tern; a test fails when it is not up to date.
---
# Source: tern/templates/extra.yaml
apiVersion: v1
kind: Namespace
metadata:
  name: tern
---
# Source: tern/templates/network-policy.yaml
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  labels:
    app.kubernetes.io/instance: tern
    app.kubernetes.io/managed-by: Helm
    app.kubernetes.io/name: tern
    app.kubernetes.io/version: 0.5.0
  name: tern
  namespace: tern
spec:
  ingress:
  - from:
    - podSelector:
        matchLabels:
          app.kubernetes.io/component: node
          app.kubernetes.io/instance: tern
          app.kubernetes.io/name: tern
    ports:
    - port: peer
      protocol: TCP
    - port: raft
      protocol: TCP
  - from: []
    ports:
    - port: http
      protocol: TCP
    - port: grpc
      protocol: TCP
  - from: []
    ports:
    - port: admin
      protocol: TCP
  podSelector:
    matchLabels:
      app.kubernetes.io/component: node
      app.kubernetes.io/instance: tern
      app.kubernetes.io/name: tern
  policyTypes:
  - Ingress
---
# Source: tern/templates/disruption-budget.yaml
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  labels:
    app.kubernetes.io/instance: tern
    app.kubernetes.io/managed-by: Helm
    app.kubernetes.io/name: tern
    app.kubernetes.io/version: 0.5.0
  name: tern
  namespace: tern
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      app.kubernetes.io/component: node
      app.kubernetes.io/instance: tern
      app.kubernetes.io/name: tern
---
# Source: tern/templates/machine-reader.yaml
apiVersion: v1
kind: ServiceAccount
metadata:
  labels:
    app.kubernetes.io/instance: tern
    app.kubernetes.io/managed-by: Helm
    app.kubernetes.io/name: tern
    app.kubernetes.io/version: 0.5.0
  name: tern
  namespace: tern
---
# Source: tern/templates/first-start.yaml
apiVersion: v1
data:
  nodes: "3"
kind: ConfigMap
metadata:
  labels:
    app.kubernetes.io/instance: tern
    app.kubernetes.io/managed-by: Helm
    app.kubernetes.io/name: tern
    app.kubernetes.io/version: 0.5.0
  name: tern-first-start
  namespace: tern
---
# Source: tern/templates/machine-reader.yaml
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  labels:
    app.kubernetes.io/instance: tern
    app.kubernetes.io/name: tern
  name: tern-tern-zones
rules:
- apiGroups:
  - ""
  resources:
  - nodes
  verbs:
  - get
---
# Source: tern/templates/machine-reader.yaml
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  labels:
    app.kubernetes.io/instance: tern
    app.kubernetes.io/name: tern
  name: tern-tern-zones
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: tern-tern-zones
subjects:
- kind: ServiceAccount
  name: tern
  namespace: tern
---
# Source: tern/templates/services.yaml
apiVersion: v1
kind: Service
metadata:
  labels:
    app.kubernetes.io/instance: tern
    app.kubernetes.io/managed-by: Helm
    app.kubernetes.io/name: tern
    app.kubernetes.io/version: 0.5.0
  name: tern
  namespace: tern
spec:
  ports:
  - name: http
    port: 9324
    targetPort: http
  - name: grpc
    port: 9328
    targetPort: grpc
  selector:
    app.kubernetes.io/component: node
    app.kubernetes.io/instance: tern
    app.kubernetes.io/name: tern
  type: ClusterIP
---
# Source: tern/templates/services.yaml
apiVersion: v1
kind: Service
metadata:
  labels:
    app.kubernetes.io/component: node
    app.kubernetes.io/instance: tern
    app.kubernetes.io/managed-by: Helm
    app.kubernetes.io/name: tern
    app.kubernetes.io/version: 0.5.0
  name: tern-nodes
  namespace: tern
spec:
  clusterIP: None
  ports:
  - name: admin
    port: 9325
    targetPort: admin
  - name: peer
    port: 9326
    targetPort: peer
  - name: raft
    port: 9327
    targetPort: raft
  - name: grpc
    port: 9328
    targetPort: grpc
  publishNotReadyAddresses: true
  selector:
    app.kubernetes.io/component: node
    app.kubernetes.io/instance: tern
    app.kubernetes.io/name: tern
---
# Source: tern/templates/statefulset.yaml
apiVersion: apps/v1
kind: StatefulSet
metadata:
  labels:
    app.kubernetes.io/instance: tern
    app.kubernetes.io/managed-by: Helm
    app.kubernetes.io/name: tern
    app.kubernetes.io/version: 0.5.0
  name: tern
  namespace: tern
spec:
  minReadySeconds: 10
  podManagementPolicy: Parallel
  replicas: 3
  selector:
    matchLabels:
      app.kubernetes.io/component: node
      app.kubernetes.io/instance: tern
      app.kubernetes.io/name: tern
  serviceName: tern-nodes
  template:
    metadata:
      labels:
        app.kubernetes.io/component: node
        app.kubernetes.io/instance: tern
        app.kubernetes.io/name: tern
    spec:
      automountServiceAccountToken: true
      containers:
      - args:
        - serve
        command:
        - java
        - '@/opt/tern/jvm.options'
        - -Xmx1g
        - -XX:AOTCache=/opt/tern/tern.aot
        - -jar
        - /opt/tern/tern.jar
        env:
        - name: POD_NAME
          valueFrom:
            fieldRef:
              fieldPath: metadata.name
        - name: TERN_NODE_ID
          value: $(POD_NAME)
        - name: TERN_HOST
          value: 0.0.0.0
        - name: TERN_DATA
          value: /data
        - name: TERN_STOP_NOTICE_SECONDS
          value: "10"
        - name: TERN_STOP_WITHIN_SECONDS
          value: "60"
        - name: TERN_CLUSTER_NAME
          value: tern/tern
        - name: TERN_CLUSTER_DNS
          value: tern-nodes.tern.svc.cluster.local
        - name: TERN_ADVERTISE
          value: $(POD_NAME).tern-nodes.tern.svc.cluster.local
        - name: TERN_CLUSTER_SIZE
          valueFrom:
            configMapKeyRef:
              key: nodes
              name: tern-first-start
        - name: TERN_CONFIG
          value: /etc/tern/zone/node.properties
        - name: TERN_ACCESS
          value: closed
        - name: TERN_ROOT_ACCESS_KEY
          valueFrom:
            secretKeyRef:
              key: access-key
              name: tern-root
              optional: true
        - name: TERN_ROOT_SECRET_KEY_FILE
          value: /etc/tern/root/secret-key
        - name: TERN_NODE_TLS
          value: require
        - name: TERN_CLUSTER_SECRET_FILE
          value: /etc/tern/shared-secret/cluster-secret
        image: tern:0.5.0
        imagePullPolicy: IfNotPresent
        livenessProbe:
          failureThreshold: 6
          httpGet:
            path: /health/live
            port: admin
            scheme: HTTP
          periodSeconds: 10
          timeoutSeconds: 5
        name: tern
        ports:
        - containerPort: 9324
          name: http
        - containerPort: 9325
          name: admin
        - containerPort: 9326
          name: peer
        - containerPort: 9327
          name: raft
        - containerPort: 9328
          name: grpc
        readinessProbe:
          failureThreshold: 2
          httpGet:
            path: /health/ready?degraded=ok
            port: admin
            scheme: HTTP
          periodSeconds: 2
          timeoutSeconds: 2
        resources:
          limits:
            memory: 3Gi
          requests:
            cpu: 500m
            memory: 2Gi
        securityContext:
          allowPrivilegeEscalation: false
          capabilities:
            drop:
            - ALL
          readOnlyRootFilesystem: true
        startupProbe:
          failureThreshold: 1800
          httpGet:
            path: /health/live
            port: admin
            scheme: HTTP
          periodSeconds: 2
          timeoutSeconds: 2
        volumeMounts:
        - mountPath: /data
          name: data
        - mountPath: /tmp
          name: tmp
        - mountPath: /etc/tern/zone
          name: zone
          readOnly: true
        - mountPath: /etc/tern/root
          name: root
          readOnly: true
        - mountPath: /etc/tern/shared-secret
          name: shared-secret
          readOnly: true
      enableServiceLinks: false
      initContainers:
      - args:
        - cluster
        - zone
        - $(MACHINE)
        - --file=/etc/tern/zone/node.properties
        - --text=zone={zone}
        command:
        - java
        - '@/opt/tern/jvm.options'
        - -Xmx64m
        - -XX:AOTCache=/opt/tern/tern.aot
        - -jar
        - /opt/tern/tern.jar
        env:
        - name: MACHINE
          valueFrom:
            fieldRef:
              fieldPath: spec.nodeName
        image: tern:0.5.0
        imagePullPolicy: IfNotPresent
        name: zone
        resources:
          limits:
            memory: 256Mi
          requests:
            cpu: 100m
            memory: 256Mi
        securityContext:
          allowPrivilegeEscalation: false
          capabilities:
            drop:
            - ALL
          readOnlyRootFilesystem: true
        volumeMounts:
        - mountPath: /tmp
          name: tmp
        - mountPath: /etc/tern/zone
          name: zone
      securityContext:
        fsGroup: 10001
        fsGroupChangePolicy: OnRootMismatch
        runAsGroup: 10001
        runAsNonRoot: true
        runAsUser: 10001
        seccompProfile:
          type: RuntimeDefault
      serviceAccountName: tern
      terminationGracePeriodSeconds: 70
      topologySpreadConstraints:
      - labelSelector:
          matchLabels:
            app.kubernetes.io/component: node
            app.kubernetes.io/instance: tern
            app.kubernetes.io/name: tern
        maxSkew: 1
        topologyKey: topology.kubernetes.io/zone
        whenUnsatisfiable: ScheduleAnyway
      - labelSelector:
          matchLabels:
            app.kubernetes.io/component: node
            app.kubernetes.io/instance: tern
            app.kubernetes.io/name: tern
        maxSkew: 1
        topologyKey: kubernetes.io/hostname
        whenUnsatisfiable: ScheduleAnyway
      volumes:
      - emptyDir: {}
        name: tmp
      - emptyDir: {}
        name: zone
      - name: root
        secret:
          items:
          - key: secret-key
            path: secret-key
          optional: true
          secretName: tern-root
      - name: shared-secret
        secret:
          secretName: tern-root
  updateStrategy:
    type: RollingUpdate
  volumeClaimTemplates:
  - metadata:
      name: data
    spec:
      accessModes:
      - ReadWriteOnce
      resources:
        requests:
          storage: 20Gi
