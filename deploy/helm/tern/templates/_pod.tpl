{{/* The pod of a node. */}}
{{- define "tern.pod" -}}
{{- $readsMachine := eq .Values.zones.source "machine" -}}
serviceAccountName: {{ include "tern.name" . }}
# With it nodes ask Kubernetes for the keys that tokens of pods are signed with.
automountServiceAccountToken: true
# Else Kubernetes sets variables such as TERN_PORT for our own Service, and the node takes them for options.
enableServiceLinks: false
terminationGracePeriodSeconds: {{ add 10 (int .Values.stop.withinSeconds) }}
{{ include "tern.podSettings" . }}
{{- with .Values.affinity }}
affinity: {{ toJson . }}
{{- end }}
topologySpreadConstraints:
  {{- range list "topology.kubernetes.io/zone" "kubernetes.io/hostname" }}
  - topologyKey: {{ . }}
    maxSkew: 1
    whenUnsatisfiable: {{ ternary "DoNotSchedule" "ScheduleAnyway" (eq $.Values.zones.spread "Required") }}
    labelSelector:
      matchLabels:
        {{- include "tern.nodeLabels" $ | nindent 8 }}
  {{- end }}
{{- if $readsMachine }}
initContainers:
  {{- include "tern.zoneContainer" . | nindent 2 }}
{{- end }}
containers:
  {{- include "tern.nodeContainer" . | nindent 2 }}
volumes:
  # The JVM and its libraries unpack some files here; the image itself is read only.
  - name: tmp
    emptyDir: {}
  {{- if $readsMachine }}
  - name: zone
    emptyDir: {}
  {{- end }}
  - name: root
    secret:
      secretName: {{ include "tern.rootSecret" . }}
      optional: {{ not (include "tern.hasRoot" .) }}
      items: [{key: secret-key, path: secret-key}]
  {{- range $folder, $secret := include "tern.nodeSecrets" . | fromYaml }}
  - {name: {{ $folder }}, secret: {secretName: {{ $secret | quote }}}}
  {{- end }}
  {{- with (.Values.restore).from }}
  {{- include "tern.storeVolumes" (dict "root" $ "place" . "restore" true) | nindent 2 }}
  {{- end }}
  {{- with include "tern.secretFiles" . }}
  - name: secrets
    projected:
      sources:
        {{- . | nindent 8 }}
  {{- end }}
{{- end -}}

{{- define "tern.nodeContainer" -}}
{{- $scheme := (.Values.tls).admin | empty | ternary "HTTP" "HTTPS" -}}
- name: tern
  {{- include "tern.image" . | nindent 2 }}
  {{- include "tern.java" (include "tern.heap" .) | nindent 2 }}
  args: [serve]
  env:
    {{- include "tern.environment" . | nindent 4 }}
  {{- with (.Values.restore).from }}
    {{- include "tern.restoreEnvironment" $ | nindent 4 }}
    {{- include "tern.storeEnvironment" (dict "root" $ "place" . "restore" true) | nindent 2 }}
  {{- end }}
  ports:
    - {name: http, containerPort: 9324}
    - {name: admin, containerPort: 9325}
    - {name: peer, containerPort: 9326}
    - {name: raft, containerPort: 9327}
    - {name: grpc, containerPort: 9328}
  # An hour, or a day for a restore: a node may read all its data before it answers, or wait for the others of a new cluster. To be
  # killed meanwhile would only make it begin again.
  startupProbe:
    httpGet: {path: /health/live, port: admin, scheme: {{ $scheme }}}
    periodSeconds: 2
    timeoutSeconds: 2
    failureThreshold: {{ (.Values.restore).from | empty | ternary 1800 43200 }}
  # Only whether the process answers. Without a majority it does, and a restart would not bring one back.
  livenessProbe:
    httpGet: {path: /health/live, port: admin, scheme: {{ $scheme }}}
    periodSeconds: 10
    timeoutSeconds: 5
    failureThreshold: 6
  # Whether it serves and its replicas have caught up, so that a rolling update waits with the next node.
  readinessProbe:
    httpGet: {path: "/health/ready?degraded=ok", port: admin, scheme: {{ $scheme }}}
    periodSeconds: 2
    timeoutSeconds: 2
    failureThreshold: 2
  resources:
    {{- toYaml .Values.resources | nindent 4 }}
  {{- include "tern.confinement" . | nindent 2 }}
  volumeMounts:
    - {name: data, mountPath: /data}
    - {name: tmp, mountPath: /tmp}
    {{- if eq .Values.zones.source "machine" }}
    - {name: zone, mountPath: /etc/tern/zone, readOnly: true}
    {{- end }}
    - {name: root, mountPath: /etc/tern/root, readOnly: true}
    {{- range $folder, $_ := include "tern.nodeSecrets" . | fromYaml }}
    - {name: {{ $folder }}, mountPath: /etc/tern/{{ $folder }}, readOnly: true}
    {{- end }}
    {{- with (.Values.restore).from }}
    {{- include "tern.storeMounts" (dict "root" $ "place" . "restore" true) | nindent 4 }}
    {{- end }}
    {{- if include "tern.secretFiles" . }}
    - {name: secrets, mountPath: /etc/tern/secrets, readOnly: true}
    {{- end }}
{{- end -}}

{{/* Writes the label of the machine into the options of the node. */}}
{{- define "tern.zoneContainer" -}}
- name: zone
  {{- include "tern.shortCommand" . | nindent 2 }}
  args:
    - cluster
    - zone
    - $(MACHINE)
    - --file=/etc/tern/zone/node.properties
    - --text=zone={zone}
  env:
    - name: MACHINE
      valueFrom: {fieldRef: {fieldPath: spec.nodeName}}
  volumeMounts:
    - {name: tmp, mountPath: /tmp}
    - {name: zone, mountPath: /etc/tern/zone}
{{- end -}}
