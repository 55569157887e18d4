from django.db import models


class Invoice(models.Model):
    amount = models.IntegerField()
    number = models.IntegerField(null=True)


class Report(models.Model):
    day = models.DateField(unique=True)
    total = models.IntegerField()
