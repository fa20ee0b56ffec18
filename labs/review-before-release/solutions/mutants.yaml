right:
  drop-2ac3a2: The pod then keeps the right user, and the container gets it too.
