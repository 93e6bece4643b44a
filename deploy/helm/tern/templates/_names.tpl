{{/* The name of everything: the release's, if that says what it is. */}}
{{- define "tern.name" -}}
{{- if contains "tern" .Release.Name -}}
{{ .Release.Name | trunc 40 | trimSuffix "-" }}
{{- else -}}
{{ printf "%s-tern" (.Release.Name | trunc 35 | trimSuffix "-") }}
{{- end -}}
{{- end -}}

{{/* What all objects and pods of the release have in common. */}}
{{- define "tern.releaseLabels" -}}
app.kubernetes.io/name: tern
app.kubernetes.io/instance: {{ .Release.Name }}
{{- end -}}

{{/* What finds the pods of nodes, and no others. */}}
{{- define "tern.nodeLabels" -}}
{{ include "tern.releaseLabels" . }}
app.kubernetes.io/component: node
{{- end -}}

{{/* With the user's labels, which selectors must not have: a selector cannot be changed. */}}
{{- define "tern.labels" -}}
{{ include "tern.releaseLabels" . }}
{{- with .Values.commonLabels }}
{{ toYaml . }}
{{- end }}
{{- end -}}

{{/* It takes the root and the pod's component. */}}
{{- define "tern.podMetadata" -}}
metadata:
  labels:
    {{- include "tern.labels" (first .) | nindent 4 }}
    app.kubernetes.io/component: {{ last . }}
  {{- with (first .).Values.podAnnotations }}
  annotations: {{ toJson . }}
  {{- end }}
{{- end -}}

{{- define "tern.metadata" -}}
namespace: {{ .Release.Namespace }}
labels:
  {{- include "tern.labels" . | nindent 2 }}
  app.kubernetes.io/version: {{ .Chart.AppVersion | quote }}
  app.kubernetes.io/managed-by: {{ .Release.Service }}
{{- end -}}

{{- define "tern.image" -}}
{{- $tagged := printf "%s:%s" .Values.image.repository (.Values.image.tag | default .Chart.AppVersion) -}}
image: {{ list $tagged .Values.image.digest | compact | join "@" | quote }}
imagePullPolicy: {{ .Values.image.pullPolicy }}
{{- end -}}

{{/* How every container of the chart is confined. */}}
{{- define "tern.confinement" -}}
securityContext:
  allowPrivilegeEscalation: false
  readOnlyRootFilesystem: true
  capabilities:
    drop: [ALL]
{{- end -}}

{{/* What the specs of all pods have in common. */}}
{{- define "tern.podSettings" -}}
{{- $context := dict "runAsNonRoot" true "fsGroupChangePolicy" "OnRootMismatch" "seccompProfile" (dict "type" "RuntimeDefault") -}}
{{- $given := .Values.podSecurityContext | default (dict "runAsUser" 10001 "runAsGroup" 10001 "fsGroup" 10001) -}}
securityContext: {{ mergeOverwrite $context $given | toJson }}
{{- range $key, $value := pick .Values "nodeSelector" "tolerations" "priorityClassName" }}
{{- with $value }}
{{ $key }}: {{ toJson . }}
{{- end }}
{{- end }}
{{- with .Values.image.pullSecrets }}
imagePullSecrets:
  {{- range . }}
  - name: {{ . }}
  {{- end }}
{{- end }}
{{- end -}}

{{/* How the image starts Java, with a heap of that size. */}}
{{- define "tern.java" -}}
command: [java, "@/opt/tern/jvm.options", -Xmx{{ . }}, "-XX:AOTCache=/opt/tern/tern.aot", -jar, /opt/tern/tern.jar]
{{- end -}}

{{/* A command that runs for a moment. */}}
{{- define "tern.shortCommand" -}}
{{ include "tern.image" . }}
{{ include "tern.java" "64m" }}
resources:
  requests: {cpu: 100m, memory: 256Mi}
  limits: {memory: 256Mi}
{{ include "tern.confinement" . }}
{{- end -}}
