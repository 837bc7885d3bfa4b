package dev.reseat.client.read;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.reseat.vault.snapshot.DatabaseLogin;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

class ConnectionDetailsTest {
    private static ObjectNode details() {
        return JsonNodeFactory.instance.objectNode().put("username", "keeper");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    postgresql://{{username}}:{{password}}@db:5432/shop?sslmode=disable | db | keeper
                    postgresql://%7B%7Busername%7D%7D:xxxxx@DB/other | db | keeper
                    postgres://app:xxxxx@db:6432 | db:6432 | app
                    postgres://app:p@ss@db/shop | db | app
                    postgres://db/shop?user=app&password=a@b | db | app
                    postgres://app@[::1]:5461/shop | [::1]:5461 | app
                    postgres://{{username}}:{{password}}@/shop?host=/run/pg | /run/pg | keeper
                    host=db port=5432 user={{username}} password={{password}} | db | keeper
                    user=app password=a@b port=6432 host='db' | db:6432 | app
                    {{username}}:{{password}}@tcp(db:3306)/shop | db | keeper
                    app:secret@tcp(db:3307)/ | db:3307 | app
                    sqlserver://{{username}}:{{password}}@db:1433?database=shop | db | keeper
                    server=db;port=1433;user id=app;password={{password}}; | db | app
                    {{username}}/{{password}}@db:1521/shop | db | keeper
                    app/secret@//db/shop | db | app
                    {{username}}/{{password}}@(DESCRIPTION=(ADDRESS=(HOST=db)(PORT=1522))) | db:1522 | keeper
                    mongodb+srv://{{username}}:{{password}}@a:27017,b:27017/admin | a,b | keeper
                    """)
    void eachFormOfAnAddressShowsItsHostAndUser(String url, String host, String user) {
        assertEquals(
                Optional.of(DatabaseLogin.of(host, user)),
                ConnectionDetails.login(details().put("connection_url", url)));
    }

    @Test
    void somePluginsHaveFieldsInstead() {
        Optional<DatabaseLogin> login = Optional.of(DatabaseLogin.of("db:6379", "keeper"));

        assertEquals(login, ConnectionDetails.login(details().put("host", "db").put("port", 6379)));
        assertEquals(login, ConnectionDetails.login(details().put("hosts", "db:6379")));
        assertEquals(login, ConnectionDetails.login(details().put("url", "https://db:6379")));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "dbname=shop user=app", "postgres:///shop"})
    void withoutAHostThereIsNoLogin(String url) {
        assertEquals(
                Optional.empty(), ConnectionDetails.login(details().put("connection_url", url)));
    }
}
