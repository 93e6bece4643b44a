{{- if and (include "tern.masterKeySecret" .) (not (.Values.encryption).secret) (not (include "tern.hasSecret" (list . "master-key"))) -}}
{{- if (.Values.restore).from -}}
{{- fail "restore.from needs the backup's master key: set encryption.secret, or encryption.makeSecret to false if the backup is not encrypted" -}}
{{- end -}}
{{- include "tern.object" (list . "masterKeySecret" "tern.masterKeyObject") -}}
{{- end -}}

{{- define "tern.masterKeyObject" -}}
{{ include "tern.keptSecret" (list . "master-key") }}
stringData:
  master-key: {{ randBytes 32 | quote }}
{{- end -}}
