# Records the settings of node-1's kubelet that must stay. A zero value means the same as a missing one.
mkdir -p /var/lib/misc
cat > /var/lib/misc/kubelet-settings.sh <<'END'
client=/etc/kubernetes/pki/apiserver-kubelet-client
curl -fsk -m 5 --cert $client.crt --key $client.key https://172.18.0.2:10250/configz |
  jq -cS '.kubeletconfig | del(.authentication, .authorization, .readOnlyPort, .logging) +
    {verbosity: (.logging.verbosity // 0), format: (.logging.format // "text"), x509: .authentication.x509} |
    with_entries(select(.value != 0 and .value != "0s" and .value != "" and .value != false))'
END
until sh /var/lib/misc/kubelet-settings.sh > /var/lib/misc/kubelet-settings.json &&
  test -s /var/lib/misc/kubelet-settings.json; do sleep 0.1; done
