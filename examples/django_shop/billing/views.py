import csv

from django.conf import settings
from django.http import JsonResponse
from django.views.decorators.http import require_POST

from billing.models import Invoice
from quorate.contrib.django import client


def invoices(request):
    if request.method == "POST":
        Invoice.objects.create(amount=int(request.POST["amount"]))
    return JsonResponse({"invoices": list(Invoice.objects.values("number", "amount"))})


@require_POST
def export(request):
    with client.lock("export"), open(settings.BASE_DIR / "invoices.csv", "w") as file:
        rows = Invoice.objects.exclude(number=None).values_list("number", "amount")
        csv.writer(file).writerows(rows)
    return JsonResponse({"exported": len(rows)})
