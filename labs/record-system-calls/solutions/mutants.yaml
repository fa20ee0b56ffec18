right:
  value-acabd7: The pod for comparison is no part of the solution.
  value-751e45: The pod for comparison is no part of the solution.
