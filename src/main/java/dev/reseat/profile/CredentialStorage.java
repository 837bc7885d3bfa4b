package dev.reseat.profile;

import com.microsoft.credentialstorage.SecretStore;
import com.microsoft.credentialstorage.StorageProvider;
import com.microsoft.credentialstorage.StorageProvider.SecureOption;
import com.microsoft.credentialstorage.model.StoredCredential;
import java.io.IOException;

/// The keychain of macOS or Windows, through the library credential-secure-storage.
record CredentialStorage(SecretStore<StoredCredential> library) implements SystemKeychain.Store {
    static CredentialStorage open() throws IOException {
        SecretStore<StoredCredential> library =
                StorageProvider.getCredentialStorage(true, SecureOption.REQUIRED);
        if (library == null) {
            throw new IOException(NONE);
        }
        return new CredentialStorage(library);
    }

    @Override
    public String read(String name) {
        StoredCredential found = library.get(name);
        return found == null ? "" : new String(found.getPassword());
    }

    @Override
    public void write(String name, String secret) throws IOException {
        if (!library.add(name, new StoredCredential(ACCOUNT, secret.toCharArray()))) {
            throw new IOException(REFUSED);
        }
    }

    @Override
    public void delete(String name) throws IOException {
        if (library.get(name) != null && !library.delete(name)) {
            throw new IOException(REFUSED);
        }
    }
}
