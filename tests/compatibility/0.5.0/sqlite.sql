BEGIN TRANSACTION;
CREATE TABLE quorate_fence (name VARCHAR(250) PRIMARY KEY, token BIGINT NOT NULL);
INSERT INTO "quorate_fence" VALUES('invoices.491dabd42b00f84e105e30ac6ecb880ab590601ff36cc6d35c01b704dc61b88d',7);
CREATE TABLE quorate_inbox (name VARCHAR(250) PRIMARY KEY, received BIGINT NOT NULL);
INSERT INTO "quorate_inbox" VALUES('a-message.f53c09ca39717a45c62d9aca8f8113eddbfd5f81dcab0b33b1c1834075225e68',1799582358553);
CREATE TABLE quorate_outbox (
        number INTEGER PRIMARY KEY AUTOINCREMENT,
        id VARCHAR(36) NOT NULL UNIQUE,
        outbox VARCHAR(250) NOT NULL,
        key_name VARCHAR(250),
        message_key TEXT,
        payload TEXT NOT NULL,
        headers TEXT,
        created BIGINT NOT NULL,
        scheduled BIGINT,
        repeat_name TEXT,
        due BIGINT NOT NULL DEFAULT 0,
        failures INTEGER NOT NULL DEFAULT 0,
        crashes INTEGER NOT NULL DEFAULT 0,
        error TEXT,
        UNIQUE (outbox, due, number)
    );
INSERT INTO "quorate_outbox" VALUES(1,'de99450f-4339-4076-8d46-dce2e957680f','orders.1c168adb00d208e42f93314529f1fa9c0427eb63233ceda95a5db52b7012a719','orders-1c168adb00d208e42f93314529f1fa9c0427eb63233ceda95a5db52b7012a719-order-7.01fc34dd928f455e8d2ea53a02bfb3b28a5d44e47d6d41fed08a6c69fb2a0c56','order 7','{"state":"ordered"}',NULL,1799582358554,NULL,NULL,0,0,0,NULL);
INSERT INTO "quorate_outbox" VALUES(2,'d2056366-2fb2-4839-87ce-f4a0020cbb86','orders.1c168adb00d208e42f93314529f1fa9c0427eb63233ceda95a5db52b7012a719','orders-1c168adb00d208e42f93314529f1fa9c0427eb63233ceda95a5db52b7012a719-order-7.01fc34dd928f455e8d2ea53a02bfb3b28a5d44e47d6d41fed08a6c69fb2a0c56','order 7','{"state":"paid"}',NULL,1799582358554,NULL,NULL,0,0,0,NULL);
INSERT INTO "quorate_outbox" VALUES(3,'3442adf7-b096-4eb2-aa31-27ae6f60ea88','reminders.a53ebed84cc82c4263ad833445c43adc937797b83e172c9b462332fe07079ce1','reminders-a53ebed84cc82c4263ad833445c43adc937797b83e172c9b462332fe07079ce1-order-7.ed5e4dfc16b733a37caf47d4dd866a9b037422b308ae2f01c1ca82b1d5bfcc55','order 7','"enqueued"','{"trace":"1"}',1799582358554,1577836800000,NULL,0,0,0,NULL);
CREATE TABLE quorate_outbox_key (name VARCHAR(250) PRIMARY KEY, used BIGINT NOT NULL);
INSERT INTO "quorate_outbox_key" VALUES('orders-1c168adb00d208e42f93314529f1fa9c0427eb63233ceda95a5db52b7012a719-order-7.01fc34dd928f455e8d2ea53a02bfb3b28a5d44e47d6d41fed08a6c69fb2a0c56',1799582358554);
CREATE TABLE quorate_outbox_scheduled (
        slot VARCHAR(250) NOT NULL UNIQUE, number INTEGER PRIMARY KEY AUTOINCREMENT,
        id VARCHAR(36) NOT NULL,
        outbox VARCHAR(250) NOT NULL,
        name TEXT,
        message_key TEXT,
        payload TEXT NOT NULL,
        headers TEXT,
        created BIGINT NOT NULL,
        scheduled BIGINT NOT NULL,
        due BIGINT NOT NULL,
        repetition TEXT,
        error TEXT,
        UNIQUE (outbox, due, number)
    );
INSERT INTO "quorate_outbox_scheduled" VALUES('7d385e47-ccb6-49fe-8b5f-0ccd2ee622d1',2,'7d385e47-ccb6-49fe-8b5f-0ccd2ee622d1','reminders.a53ebed84cc82c4263ad833445c43adc937797b83e172c9b462332fe07079ce1',NULL,'order 7','"due"','{"trace":"2"}',1799582358555,1577836800000,1577836800000,NULL,NULL);
INSERT INTO "quorate_outbox_scheduled" VALUES('reminders-a53ebed84cc82c4263ad833445c43adc937797b83e172c9b462332fe07079ce1-once.181396d4d4f17bbe6faea17a26969f5bc77f5d01d9cbc110a3b4bda6bcf83bfe',3,'3b709c43-f579-4ec7-8802-6eb0684615bc','reminders.a53ebed84cc82c4263ad833445c43adc937797b83e172c9b462332fe07079ce1','once',NULL,'"later"',NULL,1799582358555,7258118400000,7258118400000,NULL,NULL);
INSERT INTO "quorate_outbox_scheduled" VALUES('reminders-a53ebed84cc82c4263ad833445c43adc937797b83e172c9b462332fe07079ce1-yearly.043bda11d497ef4e1a5686b355dfacf18c761f4d19866451bac9a1bfe1a1b9f3',4,'179599b4-72f3-5ec1-a1e1-dfac71bc56b5','reminders.a53ebed84cc82c4263ad833445c43adc937797b83e172c9b462332fe07079ce1','yearly',NULL,'"cron"',NULL,1799582358556,1830304800000,1830304800000,'{"cron":"0 3 1 1 *","tz":"Europe/Paris","sent_id":"179599b4-72f3-5ec1-a1e1-dfac71bc56b5","series":"bf827b8c13f24408b889bb98beaa1f1c"}',NULL);
INSERT INTO "quorate_outbox_scheduled" VALUES('reminders-a53ebed84cc82c4263ad833445c43adc937797b83e172c9b462332fe07079ce1-daily.6711be1275e49c0db176436ea4c4f32824e40e3ecc75d0abd01922f1326dd361',5,'11d4912b-ff78-5def-a4c3-98ef3c0ed006','reminders.a53ebed84cc82c4263ad833445c43adc937797b83e172c9b462332fe07079ce1','daily',NULL,'"interval"',NULL,1799582358556,1799582400000,1799582400000,'{"interval_s":86400,"catch_up":3,"offset_ms":43200000,"sent_id":"11d4912b-ff78-5def-a4c3-98ef3c0ed006","series":"822ccda5879f47d3a87c2956f7a449d1"}',NULL);
CREATE INDEX quorate_outbox_blocked ON quorate_outbox (key_name, due) WHERE due <> 0;
DELETE FROM "sqlite_sequence";
INSERT INTO "sqlite_sequence" VALUES('quorate_outbox',3);
INSERT INTO "sqlite_sequence" VALUES('quorate_outbox_scheduled',5);
COMMIT;
