BEGIN TRANSACTION;
CREATE TABLE quorate_fence (name VARCHAR(250) PRIMARY KEY, token BIGINT NOT NULL);
INSERT INTO "quorate_fence" VALUES('invoices.491dabd42b00f84e105e30ac6ecb880ab590601ff36cc6d35c01b704dc61b88d',7);
CREATE TABLE quorate_inbox (name VARCHAR(250) PRIMARY KEY, received BIGINT NOT NULL);
INSERT INTO "quorate_inbox" VALUES('a-message.f53c09ca39717a45c62d9aca8f8113eddbfd5f81dcab0b33b1c1834075225e68',1798265795215);
CREATE TABLE quorate_outbox (
        number INTEGER PRIMARY KEY AUTOINCREMENT,
        id VARCHAR(36) NOT NULL UNIQUE,
        outbox VARCHAR(250) NOT NULL,
        key_name VARCHAR(250),
        message_key TEXT,
        payload TEXT NOT NULL,
        created BIGINT NOT NULL,
        due BIGINT NOT NULL DEFAULT 0,
        failures INTEGER NOT NULL DEFAULT 0,
        error TEXT,
        UNIQUE (outbox, due, number)
    );
INSERT INTO "quorate_outbox" VALUES(1,'1122901c-1964-45f5-b482-84e9cdf565a8','orders.1c168adb00d208e42f93314529f1fa9c0427eb63233ceda95a5db52b7012a719','orders-1c168adb00d208e42f93314529f1fa9c0427eb63233ceda95a5db52b7012a719-order-7.01fc34dd928f455e8d2ea53a02bfb3b28a5d44e47d6d41fed08a6c69fb2a0c56','order 7','{"state":"ordered"}',1798265795216,0,0,NULL);
INSERT INTO "quorate_outbox" VALUES(2,'b3720d9e-d161-4eb9-a92d-81e5d8270bb2','orders.1c168adb00d208e42f93314529f1fa9c0427eb63233ceda95a5db52b7012a719','orders-1c168adb00d208e42f93314529f1fa9c0427eb63233ceda95a5db52b7012a719-order-7.01fc34dd928f455e8d2ea53a02bfb3b28a5d44e47d6d41fed08a6c69fb2a0c56','order 7','{"state":"paid"}',1798265795216,0,0,NULL);
CREATE TABLE quorate_outbox_key (name VARCHAR(250) PRIMARY KEY, used BIGINT NOT NULL);
INSERT INTO "quorate_outbox_key" VALUES('orders-1c168adb00d208e42f93314529f1fa9c0427eb63233ceda95a5db52b7012a719-order-7.01fc34dd928f455e8d2ea53a02bfb3b28a5d44e47d6d41fed08a6c69fb2a0c56',1798265795216);
DELETE FROM "sqlite_sequence";
INSERT INTO "sqlite_sequence" VALUES('quorate_outbox',2);
COMMIT;
