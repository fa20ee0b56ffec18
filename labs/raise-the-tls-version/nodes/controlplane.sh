mkdir -p /var/lib/misc
find /etc/kubernetes/pki \( -name '*.key' -o -name '*ca.crt' \) -exec sha256sum {} + > /var/lib/misc/keys
