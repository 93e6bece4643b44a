{{- include "tern.object" (list . "firstStart" "tern.firstStart") -}}

{{- define "tern.firstStart" -}}
apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ include "tern.name" . }}-first-start
  {{- include "tern.metadata" . | nindent 2 }}
data:
  # Nodes that found a cluster together; all others join it. A restore divides the data among all.
  nodes: {{ or (eq (int .Values.replicas) 1) (not (empty (.Values.restore).from)) | ternary (int .Values.replicas) 3 | quote }}
{{- end -}}
