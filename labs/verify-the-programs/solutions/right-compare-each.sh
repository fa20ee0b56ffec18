# Looks for the checksum of each program in the published list.
kubeloop ssh node-1 -- bash <<'END'
cd /opt/download
for name in kube*; do grep -q "$(sha512sum "$name")" /root/published.txt || rm "$name"; done
END
