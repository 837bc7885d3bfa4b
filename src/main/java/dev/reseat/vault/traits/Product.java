package dev.reseat.vault.traits;

/// Product and edition of a server. They differ in what a reload does.
public enum Product {
    VAULT_COMMUNITY("Vault Community", "vault"),
    VAULT_ENTERPRISE("Vault Enterprise", "vault"),
    OPENBAO("OpenBao", "bao");

    private final String label;
    private final String program;

    Product(String label, String program) {
        this.label = label;
        this.program = program;
    }

    public String program() {
        return program;
    }

    public String label() {
        return label;
    }
}
