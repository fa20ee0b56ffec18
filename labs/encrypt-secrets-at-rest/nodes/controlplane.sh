# As on a real machine, other users cannot read a draft in root's home.
chmod 700 /root
