# shellcheck shell=bash
# Source this file. Keeps the person's servers and secrets from the programs that a check starts.
for variable in $(compgen -e); do
    case $variable in
        RESEAT_CI) ;;
        VAULT_* | BAO_* | RESEAT_*) unset "$variable" ;;
    esac
done
