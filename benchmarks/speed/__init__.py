"""How fast are the service, the simulator and the model checker, compared with their peers?"""
