right:
  restart-6c5454: The kubelet has failed, so systemd starts it again by itself, with the new settings.
  restart-faa1b7: The kubelet has failed, so systemd starts it again by itself, with the new settings.
  restart-fc26bc: The new link matters only at the next boot, when systemd reads it anyway.
  restart-a58cc6: The kubelet has failed, so systemd starts it again by itself, with the new settings.
  restart-1376cd: The drop-in matters only at the next boot, when systemd reads it anyway.
