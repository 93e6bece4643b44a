{{- include "tern.object" (list . "serviceAccount" "tern.serviceAccount") }}
{{- if eq .Values.zones.source "machine" }}
{{ include "tern.object" (list . "clusterRole" "tern.clusterRole") }}
{{ include "tern.object" (list . "clusterRoleBinding" "tern.clusterRoleBinding") -}}
{{- end -}}

{{- define "tern.serviceAccount" -}}
apiVersion: v1
kind: ServiceAccount
metadata:
  name: {{ include "tern.name" . }}
  {{- include "tern.metadata" . | nindent 2 }}
{{- end -}}

{{/* Machines belong to no namespace, nor does this; hence the longer name. */}}
{{- define "tern.clusterRole" -}}
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: {{ .Release.Namespace }}-{{ include "tern.name" . }}-zones
  labels:
    {{- include "tern.labels" . | nindent 4 }}
rules:
  - apiGroups: [""]
    resources: [nodes]
    verbs: [get]
{{- end -}}

{{- define "tern.clusterRoleBinding" -}}
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: {{ .Release.Namespace }}-{{ include "tern.name" . }}-zones
  labels:
    {{- include "tern.labels" . | nindent 4 }}
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: {{ .Release.Namespace }}-{{ include "tern.name" . }}-zones
subjects:
  - kind: ServiceAccount
    name: {{ include "tern.name" . }}
    namespace: {{ .Release.Namespace }}
{{- end -}}
