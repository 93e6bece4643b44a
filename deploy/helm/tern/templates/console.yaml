{{- if (.Values.console).service -}}
{{- include "tern.object" (list . "consoleService" "tern.consoleService") -}}
{{- end -}}

{{/* The console is needed most when no node is ready. */}}
{{- define "tern.consoleService" -}}
apiVersion: v1
kind: Service
metadata:
  name: {{ include "tern.name" . }}-console
  {{- include "tern.metadata" . | nindent 2 }}
spec:
  publishNotReadyAddresses: true
  selector:
    {{- include "tern.nodeLabels" . | nindent 4 }}
  ports:
    - {name: console, port: 9325, targetPort: admin}
{{- end -}}
