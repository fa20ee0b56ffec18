"""Each option and field by which a text can enter kubeloop, classed. confidential_test.py reads it.

A carrier can bring in a confidential value. Its reader must note the value (clusters/flow/confidential_inputs.hpp), and
confidential_test.py must plant a password there. The others are paths, names, amounts, choices, text that its author
wrote to be shown, or only contain further fields.
"""
CARRIERS = {
    "option": """
        --apply --dump --etcd-servers --helm-option --kustomize-option --project --scheduler --set --then --values""",
    "field": """
        apply command file files inline kubectl manifests matches matrix stdin templates with""",
    "deployer": """
        data elements files parameters patches repoURL stringData substitute substituteFrom targetPath url value
        valueFiles values valuesFiles valuesFrom valuesObject""",
}

OTHERS = {
    "option": """
        --accepted --actor --add-nodes --against --ago --apiserver-flag --apiservers --as-group --at-write
        --bind-address --break --build --by --cluster-config --context --count --data-dir --deployed-by --dir
        --domain --etcd-cafile --etcd-certfile --etcd-keyfile --etcd-members --etcd-prefix --events --exclude
        --explain --fail-if --fault-areas --fault-at --fault-each-write --for --image --ingress-port --jobs
        --keep-annotation --keep-kind --kind --kubeconfig --kubernetes-version --labs --learner --max --minutes
        --name --namespace --node --node-pools --nodes --object --objective --only --out --output --own-queue
        --owner-pid --pace --pid --pod --pods --port --questions --rate --release-name --removal --remove-node
        --remove-zone --report --report-dir --resource --runs --save --scheduler-config --scheduler-name
        --scheduler-timeout --schema --seed --seeds --selector --server --shard --shrink --shuffle --speed
        --stdin-filename --store --subresource --surge --tail --time --track --upgrade-nodes --with --without
        --workers --cases --first-case --patience --skip""",
    "field": """
        $in absent actor admits allFilters allow allowMultipleAllocations also always answer api apiVersion
        accept cause in paths subject
        apiserver apiservers arrives as ask assert at atCall atTurn atWrite attributes background barrier
        behaviours behind bindingConditions bindingFailureConditions bindsToNode blocked bootTime brokenBy by can
        canOnly cannot capacity carriedOut checks cluster coldStart compare component components condition config
        configMaps consumesCounters container contains controlLoops controller-manager corefile cost count cpu
        create createError created csr default-not-ready-toleration-seconds default-unreachable-toleration-seconds
        delete deleted deployedBy description devices diagnose differentNodes dockerfile drain driver env equals
        etcdMembers event events eventually every evict except exclude exec exec-in exitCode explain expr
        extendedResourceName fault faults field filesOn flags for force gracePeriodSeconds groups heal history
        horizon hostPaths ignore ignoreFields image images ingressClasses jobs json keepHealthy kept key keys kill kind
        kubeProxyDelay kubeadm kubeconfig kubelet-sim kubernetesVersion kustomize labels lacks latency lifetime
        liveness load log logs max maxSkew mayFail mayRecreate memory message metadata min minReady name names
        namespace namespaces never noDowntime node node-lease-renew-interval node-monitor-grace-period
        node-monitor-period node-startup-grace-period nodeNames nodePools nodes notBefore notOn object objects of
        on onNode order outside p50 p90 p99 patch patience persistentVolumeClaims persistentVolumes placement pod podPorts
        pace podStart ports postStart preStop previous price priority priorityClasses program programs provisioner pull
        question quiet rate reachable reaches readiness realTimings reason refused refuses regarding region
        replicas requeueDelay reschedule resource restart restless right rolledOut rules run runtimeClasses
        runtimeHandlers sameNode say scale scheduler secrets seed selector service serviceAccount serviceAccounts
        services set setup sharedCounters shows shuffle signsIn sleep spec spread start startError startup state
        stderr stdout steps stop storageClasses store subresource sustained sysctls tail taints template timeout
        times to toRevision topologyKey unchanged underFaults undo untouched user value values verb
        volumesForClaims wait watch webhook within without wouldFit writes wrong zones
        knownBugs patience scheduling-rules skip""",
    "deployer": """
        apiVersion chart chartRef commonAnnotations commonLabels commonMetadata components count destination
        digest directories directory exclude fileParameters forceString generators git helm
        ignoreMissingValueFiles ignoreMissingValuesFiles images include includeSelectors kind kustomize
        labelWithoutSelector labels list matrix metadata name namePrefix nameSuffix namespace newName newTag
        buildMetadata configMapRef crds disableHooks disableSchemaValidation goTemplate ignore ignoreMissingComponents
        install kubeConfig secretRef skipCRDs skipCrds skipSchemaValidation strategy substituteStrategy type
        optional pairs path plugin postBuild postRenderers recurse ref releaseName replicas semver server source
        sourceRef sources spec tag targetNamespace targetRevision template templatePatch valuesKey version""",
}
