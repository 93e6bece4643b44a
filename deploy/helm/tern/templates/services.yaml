{{- include "tern.object" (list . "service" "tern.service") }}
{{ include "tern.object" (list . "nodesService" "tern.nodesService") -}}

{{/* Where clients go: any node takes any request. */}}
{{- define "tern.service" -}}
apiVersion: v1
kind: Service
metadata:
  name: {{ include "tern.name" . }}
  {{- include "tern.metadata" . | nindent 2 }}
  {{- with .Values.service.annotations }}
  annotations:
    {{- toYaml . | nindent 4 }}
  {{- end }}
spec:
  type: {{ .Values.service.type }}
  selector:
    {{- include "tern.nodeLabels" . | nindent 4 }}
  ports:
    - {name: http, port: 9324, targetPort: http{{ with (.Values.service.appProtocol).http }}, appProtocol: {{ quote . }}{{ end }}}
    - {name: grpc, port: 9328, targetPort: grpc{{ with (.Values.service.appProtocol).grpc }}, appProtocol: {{ quote . }}{{ end }}}
{{- end -}}

{{/* The names of nodes. They need each other before they are ready. */}}
{{- define "tern.nodesService" -}}
apiVersion: v1
kind: Service
metadata:
  name: {{ include "tern.name" . }}-nodes
  {{- include "tern.metadata" . | nindent 2 }}
    app.kubernetes.io/component: node
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector:
    {{- include "tern.nodeLabels" . | nindent 4 }}
  ports:
    - {name: admin, port: 9325, targetPort: admin}
    - {name: peer, port: 9326, targetPort: peer}
    - {name: raft, port: 9327, targetPort: raft}
    - {name: grpc, port: 9328, targetPort: grpc}
{{- end -}}
