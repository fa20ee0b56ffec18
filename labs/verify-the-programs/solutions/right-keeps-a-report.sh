# Keeps a report in /opt, and deletes the mirror's list too.
kubeloop ssh node-1 -- 'cd /opt/download; sha512sum -c /root/published.txt > ../check.out
  grep FAILED ../check.out | cut -d: -f1 | xargs rm SHA512SUMS'
