right:
  value-2c4892: The task gives the longest lifetime, so a shorter one is right too.
  drop-d238a7: Deleting the Secret revokes the token too.
  drop-36fdce: The token controller deletes the Secret when its ServiceAccount is gone.
