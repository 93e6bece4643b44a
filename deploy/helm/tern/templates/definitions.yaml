{{- if or .Values.definitions.queues .Values.definitions.topics -}}
{{- include "tern.object" (list . "definitionsFile" "tern.definitionsFile") }}
{{ include "tern.object" (list . "definitionsJob" "tern.definitionsJob") -}}
{{- end -}}

{{- define "tern.definitions" -}}
format: tern
{{ toYaml .Values.definitions }}
{{- end -}}

{{- define "tern.definitionsFile" -}}
apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ include "tern.name" . }}-definitions
  {{- include "tern.metadata" . | nindent 2 }}
data:
  definitions.yaml: |
    {{- include "tern.definitions" . | nindent 4 }}
{{- end -}}

{{- define "tern.definitionsJob" -}}
{{- include "tern.job" (dict "root" . "name" "definitions" "text" (include "tern.definitions" .) "container" "import" "command" (list "import")) -}}
{{- end -}}
