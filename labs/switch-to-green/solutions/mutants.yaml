right:
  drop-d625c2: No other pods in the namespace have the label colour, so it selects the same pods by itself.
  drop-90b36f: No other pods in the namespace have the label colour, so it selects the same pods by itself.
  drop-8ab909: The test pod is optional.
  value-32b525: The test pod may have any name.
  value-7b8d5a: The test pod is optional, so it may exit at once.
  drop-1ff2a6: The Service does not select the test pod, so it may stay.
