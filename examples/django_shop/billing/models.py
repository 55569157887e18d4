from django.db import models


class Invoice(models.Model):
    amount = models.IntegerField()
    number = models.IntegerField(null=True)


class Report(models.Model):
    run_id = models.CharField(max_length=100, unique=True)
    total = models.IntegerField()
