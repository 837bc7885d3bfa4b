package dev.reseat.client.http;

import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;

/// Stream that throws an exception once it exceeds a size limit.
public final class CountedStream extends FilterInputStream {
    private final long limit;
    private long count;

    static final class TooLargeException extends IOException {
        private static final long serialVersionUID = 1;

        private final String limit;

        TooLargeException(String limit) {
            super("more than " + limit);
            this.limit = limit;
        }

        /// With its unit.
        String limit() {
            return limit;
        }
    }

    /// @param limit in bytes
    public CountedStream(InputStream in, long limit) {
        super(in);
        this.limit = limit;
    }

    @Override
    public int read() throws IOException {
        int b = super.read();
        count(b < 0 ? 0 : 1);
        return b;
    }

    @Override
    public int read(byte[] b, int off, int len) throws IOException {
        int n = super.read(b, off, len);
        count(Math.max(n, 0));
        return n;
    }

    private void count(int more) throws IOException {
        count += more;
        if (count > limit) {
            throw new TooLargeException(limit / (1024 * 1024) + " MiB");
        }
    }
}
