right:
  value-bd5d53: A read-only mount is a good habit, but the API server never writes the file, and no caller gains access.
  widen-8477e9: The API server restores the default binding when it restarts, so the probes still get responses.
  value-37479f: A read-only mount is a good habit, but the API server never writes the file, and no caller gains access.
