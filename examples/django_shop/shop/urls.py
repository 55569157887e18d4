from billing import views
from django.urls import path

urlpatterns = [path("invoices", views.invoices), path("export", views.export)]
