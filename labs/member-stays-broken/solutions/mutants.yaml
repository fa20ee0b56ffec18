right:
  drop-c97bde: With automatic updates, the controller replaces the mended pod, and two members stay ready.
