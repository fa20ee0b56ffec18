right:
  drop-4802b2: This is only a trial. The overlay sets the replicas afterwards.
  drop-b46634: This is only a trial. The overlay sets the image afterwards.
  drop-8352aa: The overlay was applied before, and the cluster already has what it builds, so this changes nothing.
  value-6caeba: The task asks for no label, and the selectors of the base still match its pods.
