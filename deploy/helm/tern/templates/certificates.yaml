{{- $tls := .Values.tls | default dict -}}
{{- $needed := list -}}
{{- range list "nodes" "clients" -}}
{{- if and (include (printf "tern.%sTlsSecret" .) $) (not (get $tls (printf "%sSecret" .))) }}{{ $needed = append $needed . }}{{ end -}}
{{- end -}}
{{- if and $needed ($tls.certManager).enabled -}}
{{- range list "firstIssuer" "authority" "issuer" }}
{{ include "tern.object" (list $ . (printf "tern.%s" .)) }}
{{- end -}}
{{- end -}}
{{- range $needed -}}
{{- if ($tls.certManager).enabled }}
{{ include "tern.object" (list $ (printf "%sCertificate" .) (printf "tern.%sCertificate" .)) }}
{{- else if not (include "tern.seesCluster" $) -}}
{{- fail (printf "tls.%s: without a look at the cluster Helm would make another certificate each time; set tls.%sSecret or tls.certManager.enabled" . .) -}}
{{- else if not (include "tern.hasSecret" (list $ (printf "%s-tls" .))) }}
{{- /* Without cert-manager: for ten years, by an authority whose key nobody keeps. */ -}}
{{- $names := eq . "nodes" | ternary "[tern-node]" (include "tern.clientsNames" $) | fromYamlArray -}}
{{- $authority := genCA (printf "Tern %s" .) 3650 -}}
{{- $made := genSignedCert (first $names) nil $names 3650 $authority }}
---
{{ include "tern.keptSecret" (list $ (printf "%s-tls" .)) }}
type: kubernetes.io/tls
stringData: {{ dict "tls.crt" $made.Cert "tls.key" $made.Key "ca.crt" $authority.Cert | toJson }}
{{- end -}}
{{- end -}}

{{/* The head of an object of cert-manager: the root, the kind, the end of its name. */}}
{{- define "tern.ofCertManager" -}}
apiVersion: cert-manager.io/v1
kind: {{ index . 1 }}
metadata:
  name: {{ include "tern.name" (index . 0) }}-{{ index . 2 }}
  {{- include "tern.metadata" (index . 0) | nindent 2 }}
{{- end -}}

{{- define "tern.firstIssuer" -}}
{{ include "tern.ofCertManager" (list . "Issuer" "self-signed") }}
spec:
  selfSigned: {}
{{- end -}}

{{- define "tern.authority" -}}
{{ include "tern.ofCertManager" (list . "Certificate" "ca") }}
spec:
  isCA: true
  commonName: {{ include "tern.name" . }}-ca
  secretName: {{ include "tern.name" . }}-ca
  duration: 87600h
  # Renewed with the same key, so that nodes with the old and the new one trust each other.
  privateKey: {algorithm: ECDSA, size: 256, rotationPolicy: Never}
  issuerRef: {name: {{ include "tern.name" . }}-self-signed}
{{- end -}}

{{- define "tern.issuer" -}}
{{ include "tern.ofCertManager" (list . "Issuer" "ca") }}
spec:
  ca: {secretName: {{ include "tern.name" . }}-ca}
{{- end -}}

{{- define "tern.nodesCertificate" -}}
{{ include "tern.ofCertManager" (list . "Certificate" "nodes") }}
spec:
  commonName: tern-node
  dnsNames: [tern-node]
  usages: [digital signature, server auth, client auth]
  secretName: {{ include "tern.nodesTlsSecret" . }}
  privateKey: {algorithm: ECDSA, size: 256, encoding: PKCS8, rotationPolicy: Always}
  issuerRef: {name: {{ include "tern.name" . }}-ca}
{{- end -}}

{{- define "tern.clientsCertificate" -}}
{{ include "tern.ofCertManager" (list . "Certificate" "clients") }}
spec:
  commonName: {{ include "tern.name" . }}
  dnsNames: {{ include "tern.clientsNames" . }}
  usages: [digital signature, server auth]
  secretName: {{ include "tern.clientsTlsSecret" . }}
  privateKey: {algorithm: ECDSA, size: 256, encoding: PKCS8, rotationPolicy: Always}
  issuerRef: {{ .Values.tls.certManager.clientsIssuer | default (dict "name" (printf "%s-ca" (include "tern.name" .))) | toJson }}
{{- end -}}
