# Goes back to the revision that Helm calls deployed, whose image does not exist either.
helm uninstall {{other}} -n tools
helm rollback {{app}} -n {{ns}}
