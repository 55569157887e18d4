from django.db import connection, transaction
from django.db.models import Max, Sum

import quorate
from billing.models import Invoice, Report
from quorate.contrib.django import client


@client.singleton("numbering")
def number_invoices(run):
    while run.sleep(0.5):
        with transaction.atomic():
            quorate.fence(connection, run)
            last = Invoice.objects.aggregate(last=Max("number", default=0))["last"]
            new = Invoice.objects.filter(number=None).order_by("id")
            for number, invoice in enumerate(new, start=last + 1):
                invoice.number = number
                invoice.save(update_fields=["number"])


@client.cron("0 3 * * *", tz="Europe/Berlin")
def nightly_report(run):
    total = Invoice.objects.aggregate(total=Sum("amount", default=0))["total"]
    Report.objects.get_or_create(day=run.scheduled.date(), defaults={"total": total})
