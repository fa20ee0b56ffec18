# Checks against the list that came with the download, and so finds nothing.
kubeloop ssh node-1 -- bash <<'END'
cd /opt/download
for name in kube*; do grep -q "$(sha512sum "$name")" SHA512SUMS || rm "$name"; done
END
